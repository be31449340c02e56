import { Argument, Command } from 'commander';

/** `evenkeel completion bash|zsh`: a script that completes commands, options and names of scenarios, and else files. */
export function completionCommand(): Command {
  return new Command('completion')
    .description('print the script that completes commands, options and scenarios of `evenkeel` on the PATH')
    .addArgument(new Argument('<shell>').choices(['bash', 'zsh']))
    .action((shell: string, _options: unknown, self: Command) => {
      process.stdout.write(`${shell === 'zsh' ? BASH_IN_ZSH : ''}${script(self.parent ?? self)}`);
    });
}

const BASH_IN_ZSH = `(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
autoload -Uz bashcompinit && bashcompinit
`;

function script(root: Command): string {
  return `_evenkeel() {
  local typed="\${COMP_WORDS[COMP_CWORD]}" before="" flags="" valued="" names="" i
  for ((i = 1; i < COMP_CWORD; i++)); do before="$before\${COMP_WORDS[i]} "; done
  case "$before" in
${cases(root, '').join('\n')}
  esac
  case "$typed" in -*) names="$flags $valued" ;; esac
  case " $valued " in *" \${COMP_WORDS[COMP_CWORD-1]} "*) names="" ;; esac
  COMPREPLY=($(compgen -W "$names" -- "$typed"))
}
complete -o default -F _evenkeel evenkeel
`;
}

/** The shell expands the words that it completes, so only plain names of files may become such words. */
const SCENARIOS = "$(evenkeel list --names 2>/dev/null | grep -E '^[A-Za-z0-9._-]+$')";

/** One case for each command, subcommands before their parent. */
function cases(command: Command, path: string): readonly string[] {
  const options = (takesValue: boolean) =>
    command.options.flatMap(({ long, required }) => (required === takesValue ? (long ?? []) : [])).join(' ');
  const names = [
    ...command.commands.map((sub) => sub.name()),
    ...command.registeredArguments.flatMap((each) =>
      each.name() === 'scenario' ? SCENARIOS : (each.argChoices ?? []),
    ),
  ];
  return [
    ...command.commands.flatMap((sub) => cases(sub, `${path}${sub.name()} `)),
    `    "${path}"*) flags="--help ${options(false)}" valued="${options(true)}" names="${names.join(' ')}" ;;`,
  ];
}
