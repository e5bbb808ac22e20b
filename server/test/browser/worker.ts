/** The library in a web worker, to show that a browser gives the same bytes as the command line. */
import {
  type CommonOptions,
  check,
  type InputFile,
  type SimulateOptions,
  simulate,
  survive,
} from '#core/index';
import { toJson } from '#core/model/results/json';

export type WorkerRequest = { readonly id: number; readonly files: readonly InputFile[] } & (
  | { readonly command: 'check' | 'survive'; readonly options: CommonOptions }
  | { readonly command: 'simulate'; readonly options: SimulateOptions }
);

export type WorkerAnswer = { readonly id: number } & ({ readonly json: string } | { readonly error: string });

function answer({ id, command, files, options }: WorkerRequest): WorkerAnswer {
  const outcome =
    command === 'simulate' ? simulate(files, options) : { check, survive }[command](files, options);
  return outcome.ok ? { id, json: toJson(outcome.result) } : { id, error: outcome.problem };
}

self.onmessage = ({ data }) => self.postMessage(answer(data));
