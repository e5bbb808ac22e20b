import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { runbookOf } from '../written';

const manifest = (config: string, { pd = 3, strategy = 'InPlace' } = {}) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  configUpdateStrategy: ${strategy}
  pd: { replicas: ${pd}, requests: { storage: 20Gi }, config: {} }
  tikv: { replicas: 3, requests: { storage: 100Gi }, config: { ${config} } }
`;
const engine = (name: string) => `storage: { engine: ${name} }`;
const threads = 'server: { grpc-concurrency: 6 }';
const rolling = { strategy: 'RollingUpdate' };

describe('change gives its reasons', () => {
  for (const [name, today, wanted, words, isSaid] of [
    [
      'an edit of a dropped key',
      manifest(engine('raft-kv')),
      manifest(engine('partitioned-raft-kv')),
      'drops storage.engine',
      true,
    ],
    [
      'an edit beside a dropped key',
      manifest(engine('raft-kv')),
      manifest(`${engine('raft-kv')}, ${threads}`),
      'drops',
      false,
    ],
    ['a restart by hand', manifest(''), manifest(threads), 'configUpdateStrategy', true],
    [
      'a restart by the operator',
      manifest('', rolling),
      manifest(threads, rolling),
      'configUpdateStrategy',
      false,
    ],
    ['one PD to three', manifest('', { pd: 1 }), manifest(''), 'pd.update-interval', true],
    ['three PD to five', manifest(''), manifest('', { pd: 5 }), 'pd.update-interval', false],
  ] as const)
    it(`${name} ${isSaid ? 'says' : 'does not say'} “${words}”`, () => {
      const { risks, steps } = runbookOf(today, wanted);
      const texts = [
        ...risks,
        ...steps.flatMap(({ before = [], kind, args }) => [...before, { template: kind.waitFor, args }]),
      ];
      assert.equal(
        texts.some((text) => render(text, 'en').includes(words)),
        isSaid,
      );
    });
});
