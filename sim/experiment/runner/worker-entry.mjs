// Entry point of the threads that run trials.
import { takeOverConsole } from './plugin-console.ts';

export { default } from './worker.ts';

takeOverConsole();
