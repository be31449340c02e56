import './without-eval.ts';
import { installAmbient } from '../../../experiment/custom/ambient.ts';
import * as evenkeel from '../../../index.ts';
import { type CustomModules, runSide, type TrialRequest } from '../model/simulator.ts';

/** The user's custom parts as one CommonJS module. It is appended to this script, which is the same for all pages. */
declare function customCode(module: object, require: () => object): void;

installAmbient();
const custom: { exports: { default: CustomModules } } = { exports: { default: [] } };
customCode(custom, () => evenkeel);

addEventListener('message', ({ data }: MessageEvent<TrialRequest>) =>
  runSide(data, custom.exports.default, (message) => postMessage(message)),
);
