import { join } from 'node:path';
import { Command, type CommanderError, Help } from 'commander';
import { commandLine, HOME, isPackaged, MANUAL, version } from '../installation.ts';
import { COMMANDS, HELP_GROUPS } from './command-list.ts';

/** Exit code for wrong usage, as for all bad input. */
const BAD_USAGE = 2;

/**
 * Builds the command-line parser. Only the commands named in `words` are loaded, except that `completion` needs them
 * all.
 */
export async function createCliParser(words: readonly string[]): Promise<Command> {
  const root = new Command('evenkeel')
    .description(
      'Runs the real code of a distributed object store in a deterministic simulator and reports where it gets hot.',
    )
    .version(version())
    .showHelpAfterError('(add --help for what is accepted)')
    .showSuggestionAfterError()
    .hook('preAction', async (_root, command) => {
      // Help is needed most when the configuration is broken.
      if (command.name() === 'help') return;
      await (await import('./configured.ts')).applyConfig(command);
      const { quiet, json } = command.optsWithGlobals<{ readonly quiet?: true; readonly json?: true }>();
      if (quiet !== true && json !== true) (await import('./output/progress.ts')).showTraceReadProgress();
    });
  for (const [name, { group, summary, page, examples, failsIf, needsSources, load }] of Object.entries(COMMANDS)) {
    if (needsSources && isPackaged) continue;
    const command = words.includes(name) || words.includes('completion') ? await load() : new Command(name);
    if (failsIf) command.addHelpText('after', `\nExits with 1 if ${failsIf}.`);
    addExamplesAndManual(command, examples, page);
    for (const sub of command.commands) {
      const call = `${name} ${sub.name()}`;
      const own = examples.filter((example) => example.startsWith(call));
      addExamplesAndManual(sub, own.length > 0 ? own : [call], page);
    }
    acceptQuiet(command);
    root.addCommand(command.summary(summary).helpGroup(HELP_GROUPS[group].heading));
  }
  addHelp(root);
  exitOnBadUsage(root);
  return root;
}

/** Adds the `help` command, which lists the main commands, or with `--all` every command. */
function addHelp(root: Command): void {
  const help = new Command('help')
    .description("show a command's options, or with --all every command")
    .argument('[command]')
    .option('--all', 'list every command')
    .helpGroup(HELP_GROUPS.Maintain.heading)
    .action((name: string | undefined) => {
      const command = name === undefined ? root : root.commands.find((each) => each.name() === name);
      if (command === undefined) root.error(`error: unknown command '${name}'`);
      else command.outputHelp();
    });
  acceptQuiet(help);
  const showsAll = () => help.opts<{ readonly all?: true }>().all === true;
  const folded = Object.values(HELP_GROUPS).flatMap(({ heading, folded }) => (folded ? heading : []));
  const pointer = `\nTo work with stored results, operate the store or maintain evenkeel: ${commandLine('help --all')}`;
  root
    .addCommand(help)
    .configureHelp({
      formatHelp(command, helper) {
        const listed = command.commands.filter((each) => showsAll() || !folded.includes(each.helpGroup()));
        // Commands are hidden only from the help text, so that "did you mean" can still suggest them.
        return Help.prototype.formatHelp.call(this, command, Object.assign(helper, { visibleCommands: () => listed }));
      },
    })
    .addHelpText('after', () => (showsAll() ? '' : pointer));
  addExamplesAndManual(root, ['compare demo --open', 'init', 'compare --help'], MANUAL);
}

/**
 * Makes every command accept `--quiet`. Even a command without progress of its own shows progress while it reads a
 * trace.
 */
function acceptQuiet(command: Command): void {
  if (command.options.some(({ long }) => long === '--quiet')) return;
  if (command.commands.length === 0) command.option('--quiet', 'print nothing but the result, warnings and errors');
  for (const sub of command.commands) acceptQuiet(sub);
}

function addExamplesAndManual(command: Command, examples: readonly string[], page: string): void {
  const lines = examples.map((example) => `  ${commandLine(example)}`);
  command.addHelpText('after', `\nExamples:\n${lines.join('\n')}\n\nManual: ${join(HOME, page)}`);
}

function exitOnBadUsage(command: Command): void {
  command.exitOverride((error: CommanderError) => process.exit(error.exitCode === 0 ? 0 : BAD_USAGE));
  for (const sub of command.commands) exitOnBadUsage(sub);
}
