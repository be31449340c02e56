import { measuredV8Flags } from '../platform.ts';

/**
 * A thread starts with the heap that a trial needs, instead of growing it through many collections. `resourceLimits`
 * has no initial sizes; V8 reads these flags only when it makes a heap.
 */
const INITIAL_HEAP = ['--min-semi-space-size=32', '--initial-old-space-size=160'];

/**
 * Node 20 spends a quarter of a short comparison on compiling. With less inlining and no loop peeling it compiles less,
 * and trials run as fast. So does Node 22; later versions neither gain nor lose.
 */
const CHEAPER_COMPILER = [
  '--no-turbo-inline-array-builtins',
  '--no-turbo-loop-peeling',
  '--max-inlined-bytecode-size=150',
];

/**
 * Trials already use every core, so helper threads for minor collections only add the cost of coordinating them. A heap
 * that V8 shrinks after a trial must grow again in the next.
 */
const CHEAPER_COLLECTOR = ['--no-parallel-scavenge', '--no-memory-reducer'];

/** The flags of the threads that run trials, and of the processes that run tests. */
export const V8_FLAGS = measuredV8Flags([...INITIAL_HEAP, ...CHEAPER_COMPILER, ...CHEAPER_COLLECTOR]);
