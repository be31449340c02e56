import { wrapped } from '../../../reports/export/terminal.ts';
import { allSettings, findSettings, type Setting } from '../../experiment/scenario/reference/settings.ts';
import { didYouMean } from '../../names.ts';

/** Lists the settings that match the given words, wrapped to `width` columns. */
export function settingsList(words: readonly string[], width = 100): string {
  const found = findSettings(words);
  if (found.length > 0) return found.map((setting) => formatSetting(setting, width)).join('');
  const names = allSettings().flatMap(({ path }) => path.split('.'));
  return `No setting matches '${words.join(' ')}'${didYouMean(words[0] ?? '', names) || '.'}\n`;
}

function formatSetting({ path, of, unit, byDefault, meaning }: Setting, width: number): string {
  const fallback = byDefault === '' || byDefault === 'required' ? byDefault : `default ${byDefault}`;
  const facts = [of && `for ${of}`, unit, fallback].filter(Boolean).join('; ');
  return `${wrapped(facts === '' ? path : `${path} (${facts})`, width)}\n${wrapped(meaning, width, '    ')}\n`;
}
