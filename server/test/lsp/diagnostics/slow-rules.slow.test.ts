import { strict as assert } from 'node:assert';
import { filesOf, usual } from '../../../../core/test/answers/agreement/realistic';
import { LanguageClient } from '../language-client';

describe('language server: the rules that need a sample', () => {
  it('wait for a pause in typing if the cluster has a policy', async () => {
    const client = await LanguageClient.ready({ files: new Map() });
    const [uri = ''] = filesOf({ ...usual, fill: 0.7, placement: 'five' })
      .toReversed()
      .map(({ path, text }) => client.openAt(`file:///a/${path}`, text))
      .toReversed();
    const hasFinding = ({ code }: { code?: unknown }) => code === 'resources/no-room-after-loss';
    const version = client.edit(uri, '16GiB', '15GiB');
    await client.until(() =>
      client.published.find(
        (one) => one.uri === uri && one.version === version && one.diagnostics.some(hasFinding),
      ),
    );
    client.edit(uri, '15GiB', '14GiB');
    assert.ok(!(await client.diagnostics(uri)).some(hasFinding));
    await client.until(() =>
      client.published.find((one) => one.version === version + 1 && one.diagnostics.some(hasFinding)),
    );
    assert.equal(await client.stop(), 0);
  });
});
