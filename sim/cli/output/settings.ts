import { wrapText } from '../../../reports/export/terminal.ts';
import { didYouMean } from '../../base/names.ts';
import { allSettings, findSettings, type SettingDescription } from '../../experiment/scenario/reference/settings.ts';
import { SETTING_SYNONYMS, synonymsMatching } from '../../experiment/scenario/reference/synonyms.ts';
import { findAlgorithmsAndKinds } from '../../experiment/scenario/review/unknown-choices.ts';

/** Lists the algorithms, kinds and settings that match the given words, wrapped to `width` columns. */
export function formatMatchingSettings(words: readonly string[], width = 100): string {
  const name = words.join(' ');
  const remarks = synonymsMatching(name, SETTING_SYNONYMS).flatMap(({ remark }) => remark ?? []);
  const entries = [
    ...findAlgorithmsAndKinds(name).map(({ path, tag, name, summary }) =>
      formatEntry(`${path}: ${tag === 'kind' ? `{ kind: ${name} }` : name}`, summary, width),
    ),
    ...findSettings(words).map((setting) => formatSetting(setting, width)),
    ...remarks.map((remark) => `${wrapText(`Note: ${remark}.`, width)}\n`),
  ];
  if (entries.length > 0) return entries.join('');
  const names = allSettings().flatMap(({ path }) => path.split('.'));
  return `No setting matches '${name}'${didYouMean(words[0] ?? '', names) || '.'}\n`;
}

function formatSetting({ path, of, unit, byDefault, meaning }: SettingDescription, width: number): string {
  const fallback = byDefault === '' || byDefault === 'required' ? byDefault : `default ${byDefault}`;
  const facts = [of && `for ${of}`, unit, fallback].filter(Boolean).join('; ');
  return formatEntry(facts === '' ? path : `${path} (${facts})`, meaning, width);
}

function formatEntry(title: string, meaning: string, width: number): string {
  return `${wrapText(title, width)}\n${meaning && `${wrapText(meaning, width, '    ')}\n`}`;
}
