import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { type SimulateAnswer, simulateRequest } from '../../../src/protocol/requests';
import { LanguageClient } from '../language-client';

const sample = (name: string) => readFileSync(`samples/${name}/topology.yaml`, 'utf8');

describe('language server: Show what fails', () => {
  it('follows the preferred fix, and names a failure whose marks change with that fix', async () => {
    const client = await LanguageClient.ready({ here: true });
    const uri = client.open(sample('one-letter'));
    const [fix, show] = await client.actionsAt(uri, 'location-label', ['quickfix']);
    assert.match(fix?.title ?? '', /^Rename/);
    assert.deepEqual(
      [fix?.isPreferred, show?.title, show?.isPreferred],
      [true, 'Show what fails', undefined],
    );
    const [, fail, cluster] = show?.command?.arguments ?? [];
    const marksOfFirstStore = async () => {
      const { lines, stepLines = [] } = await client.request<SimulateAnswer>(simulateRequest, {
        uri,
        fail,
        cluster,
      });
      assert.deepEqual(stepLines.at(-1), lines);
      const { line } = client.position(uri, '10.1.1.11');
      return stepLines.slice(0, 2).map((marks) => marks.find((mark) => mark.line === line)?.text);
    };
    assert.deepEqual(await marksOfFirstStore(), [undefined, '✕ down · data offline']);
    client.edit(uri, 'location-label', 'location-labels');
    assert.deepEqual(await marksOfFirstStore(), [undefined, '✕ down']);
    assert.deepEqual(client.logged, []);
    await client.stop();
  });
});
