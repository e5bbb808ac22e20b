import { strict as assert } from 'node:assert';
import type { ClusterAccess } from '#core/answers/actions/action';
import { setupLines, sharedSetup } from '#core/answers/actions/setup';
import { rendered, type Words } from '#core/base/messages/rendered';

const access: ClusterAccess = {
  platform: 'tiup',
  cluster: 'shop',
  version: 'v8.5.0',
  pdAddress: '10.0.0.1:2379',
};

describe('the setup of several steps', () => {
  const heads = (lines: readonly string[]) => lines.map((line) => line.replace(/ \{.*/s, ''));
  const shared = (...others: Partial<ClusterAccess>[]) => {
    const blocks = [{}, ...others].map((own) => ({ commands: ['pd store'], access: { ...access, ...own } }));
    const { setup, commands } = sharedSetup(blocks);
    return [setup, ...commands].map((lines) => heads(rendered<Words[]>(lines, 'en')).join('; '));
  };

  it('defines the shared variables and functions once', () => {
    assert.deepEqual(shared({}), ['VERSION=v8.5.0; PD=10.0.0.1:2379; pd()', 'pd store', 'pd store']);
  });

  it('sets the PD address in each step if the address changes during the plan', () => {
    assert.deepEqual(shared({ pdAddress: '10.0.0.2:2379' }), [
      'VERSION=v8.5.0; pd()',
      'PD=10.0.0.1:2379; pd store',
      'PD=10.0.0.2:2379; pd store',
    ]);
  });

  it('redefines the function pd in each step if the plan turns TLS on', () => {
    assert.deepEqual(shared({ hasTls: true }).slice(1), ['pd(); pd store', 'pd(); pd store']);
  });

  it('does not mistake the component name pd for a call of the function pd', () => {
    const commands = ['tiup cluster reload shop -R pd --force', "cat > a <<'EOF'\npd x\nEOF"];
    assert.deepEqual(setupLines({ commands, access }), []);
  });
});
