import { Argument, Command } from 'commander';

/** `evenkeel completion bash|zsh`: prints a script that completes commands, options, scenario names and file names. */
export function completionCommand(): Command {
  return new Command('completion')
    .description('print the script that completes commands, options and scenarios of `evenkeel` on the PATH')
    .addArgument(new Argument('<shell>').choices(['bash', 'zsh']))
    .action((shell: string, _options: unknown, self: Command) => {
      process.stdout.write(`${shell === 'zsh' ? BASH_IN_ZSH : ''}${completionScript(self.parent ?? self)}`);
    });
}

const BASH_IN_ZSH = `(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
autoload -Uz bashcompinit && bashcompinit
`;

function completionScript(root: Command): string {
  return `_evenkeel() {
  local typed="\${COMP_WORDS[COMP_CWORD]}" before="" flags="" valued="" names="" i
  for ((i = 1; i < COMP_CWORD; i++)); do before="$before\${COMP_WORDS[i]} "; done
  case "$before" in
${completionCases(root, '').join('\n')}
  esac
  case "$typed" in -*) names="$flags $valued" ;; esac
  case " $valued " in *" \${COMP_WORDS[COMP_CWORD-1]} "*) names="" ;; esac
  COMPREPLY=($(compgen -W "$names" -- "$typed"))
}
complete -o default -F _evenkeel evenkeel
`;
}

/** Lists the scenario names. The shell expands completion words, so names with special characters are filtered out. */
const SCENARIOS = "$(evenkeel list --names 2>/dev/null | grep -E '^[A-Za-z0-9._-]+$')";

/** One branch of the shell's `case` statement for each command, with subcommands before their parent. */
function completionCases(command: Command, path: string): readonly string[] {
  const options = (takesValue: boolean) =>
    command.options.flatMap(({ long, required }) => (required === takesValue ? (long ?? []) : [])).join(' ');
  const names = [
    ...command.commands.map((sub) => sub.name()),
    ...command.registeredArguments.flatMap((each) =>
      each.name() === 'scenario' ? SCENARIOS : (each.argChoices ?? []),
    ),
  ];
  return [
    ...command.commands.flatMap((sub) => completionCases(sub, `${path}${sub.name()} `)),
    `    "${path}"*) flags="--help ${options(false)}" valued="${options(true)}" names="${names.join(' ')}" ;;`,
  ];
}
