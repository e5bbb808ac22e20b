import { render } from '#core/base/messages/message';
import { toJson } from '#core/model/results/json';
import { check } from '#core/service/analysis/check';
import { simulate, simulateScenario } from '#core/service/analysis/simulate';
import { survive } from '#core/service/analysis/survive';
import { readRequest, type WorkerAnswer, type WorkerRequest } from './messages';

/** Answers a message to the worker; what is no question gets an answer too, with its `id` where it has one. */
export function answer(message: unknown): WorkerAnswer {
  const request = readRequest(message);
  if ('refused' in request) return { id: idOf(message), error: request.refused };
  const { id } = request;
  try {
    const result = run(request);
    return 'problem' in result ? { id, error: result.problem } : { id, json: toJson(result.result) };
  } catch (failure) {
    return { id, error: failure instanceof Error ? failure.message : String(failure) };
  }
}

type Outcome = { readonly result: unknown } | { readonly problem: string };

function run({ command, files, options }: WorkerRequest): Outcome {
  const { language = 'en' } = options;
  switch (command) {
    case 'check':
      return { result: check(files, { ...options, language }) };
    case 'survive': {
      const answered = survive(files, { ...options, language });
      return answered.ok ? answered : { problem: render(answered.problem, language) };
    }
    case 'simulate': {
      const { fail = '', seed = 1, scenario } = options;
      const answered =
        scenario === undefined
          ? simulate(files, { ...options, fail, seed, language })
          : simulateScenario(files, { ...options, scenario, language });
      return answered.ok ? answered : { problem: render(answered.problem, language) };
    }
  }
}

function idOf(message: unknown): number {
  const id: unknown =
    typeof message === 'object' && message !== null ? Reflect.get(message, 'id') : undefined;
  return typeof id === 'number' ? id : -1;
}
