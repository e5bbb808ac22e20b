import { strict as assert } from 'node:assert';
import { connectionProblem } from '#server/cli/live/client';
import { messages } from '#server/cli/live/messages';
import { serve } from '../import/servers/http';
import { madeUpPd } from '../import/servers/made-up-pd';
import { run } from '../import/servers/run';
import { Desk } from './command';

describe('a live import', () => {
  it('reads a PD through the installed command', async () => {
    const [desk, pd] = [new Desk(), await serve(madeUpPd(4))];
    const { code, out, err } = await run(desk, ['import', '--pd', pd.url, '--output', 'prod']);
    pd.close();
    desk.clear();
    assert.equal(code, 0, err);
    assert.match(out, /^✓ Imported 3 TiKV/);
  });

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
