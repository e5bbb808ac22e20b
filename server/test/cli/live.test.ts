import { strict as assert } from 'node:assert';
import { connectionProblem } from '#server/cli/live/client';
import { messages } from '#server/cli/live/messages';

describe('an error of a live import', () => {
  for (const [code, problem] of [
    ['ECONNREFUSED', 'unreachable'],
    ['EAI_AGAIN', 'unreachable'],
    ['HPE_INVALID_CONSTANT', 'unreachable'],
    ['ERR_SOCKET_CONNECTION_TIMEOUT', 'unreachable'],
    ['DEPTH_ZERO_SELF_SIGNED_CERT', 'tls'],
    ['ERR_OSSL_PEM_NO_START_LINE', 'tls'],
    ['INVALID_CA', 'tls'],
    ['ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING', undefined],
    ['ERR_INVALID_ARG_TYPE', undefined],
    ['MODULE_NOT_FOUND', undefined],
    ['Expected a TLS option', undefined],
  ] as const) {
    it(`takes ${code} for ${problem ?? 'an error of the program'}`, () => {
      assert.equal(connectionProblem(code), problem && messages[problem]);
    });
  }
});
