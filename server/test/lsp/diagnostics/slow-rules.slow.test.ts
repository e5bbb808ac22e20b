import { strict as assert } from 'node:assert';
import { filesOf, usual } from '../../../../core/test/answers/agreement/realistic';
import { LanguageClient } from '../language-client';

const hasFinding = ({ code }: { code?: unknown }) => code === 'resources/no-room-after-loss';

function untilFinding(client: LanguageClient, uri: string, version: number) {
  return client.until(() =>
    client.published.find(
      (one) => one.uri === uri && one.version === version && one.diagnostics.some(hasFinding),
    ),
  );
}

/** Opens a cluster with a policy and full disks, waits for its finding, and then types in its topology. */
async function openAndType(client: LanguageClient): Promise<string> {
  const [uri = ''] = filesOf({ ...usual, fill: 0.7, placement: 'five' })
    .toReversed()
    .map(({ path, text }) => client.openAt(`file:///a/${path}`, text))
    .toReversed();
  await untilFinding(client, uri, 1);
  client.edit(uri, '16GiB', '15GiB');
  return uri;
}

describe('language server: the rules that need a sample', () => {
  it('are left out during typing if the cluster has a policy', async () => {
    const client = await LanguageClient.ready({ files: new Map(), isClockStopped: true });
    assert.ok(!(await client.diagnostics(await openAndType(client))).some(hasFinding));
    await client.stop();
  });

  it('run after a pause in typing', async () => {
    const client = await LanguageClient.ready({ files: new Map() });
    await untilFinding(client, await openAndType(client), 2);
    await client.stop();
  });
});
