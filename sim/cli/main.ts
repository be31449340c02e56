import { Console } from 'node:console';
import { HOME, isPackaged } from '../installation.ts';
import { failOnPrematureExit, lockExitCodeAndScheduleExit } from './exit-code-guard.ts';
import { exitOnSignals } from './interrupt.ts';
import { createCliParser } from './program.ts';
import { resolveShippedExamples } from './shipped-examples.ts';

// A reader such as `head` may close a pipe early. The command goes on, since its files and exit code still matter.
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });

// Handle uncaught exceptions here: Node would exit with 1, which CI would read as a regression.
let hasCrashed = false;
process.on('uncaughtException', (error) => {
  if (hasCrashed) return;
  hasCrashed = true;
  import('./failure.ts')
    .then(
      ({ reportFailure }) => reportFailure(error),
      () => 70,
    )
    .then(process.exit);
});

// What a user's module prints while it loads must not mix with the result.
Object.assign(console, new Console(process.stderr));

exitOnSignals();

try {
  const typed = process.argv.slice(2);
  const words = isPackaged ? resolveShippedExamples(typed, process.cwd(), HOME) : typed;
  await (await createCliParser(words)).hook('preAction', failOnPrematureExit).parseAsync(words, { from: 'user' });
} catch (error) {
  process.exitCode = (await import('./failure.ts')).reportFailure(error);
}
lockExitCodeAndScheduleExit();
