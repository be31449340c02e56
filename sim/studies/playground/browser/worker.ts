import './without-eval.ts';
import { installDeterministicGlobals } from '../../../experiment/custom/deterministic-globals.ts';
import * as evenkeel from '../../../index.ts';
import { type CustomModules, runSide, type TrialRequest } from '../model/simulator.ts';

/** The user's custom algorithms as one CommonJS module. Each page appends this function to the shared worker script. */
declare function customCode(module: object, require: () => object): void;

installDeterministicGlobals();
const custom: { exports: { default: CustomModules } } = { exports: { default: [] } };
customCode(custom, () => evenkeel);

addEventListener('message', ({ data }: MessageEvent<TrialRequest>) =>
  runSide(data, custom.exports.default, (message) => postMessage(message)),
);
