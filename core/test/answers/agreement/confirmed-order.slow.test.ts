import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { type InputFile, size } from '#core/index';
import { measurementsOf } from '../../../../tools/conformance/measurements';

describe('where PD’s repair fills a disk, size orders nodes that end it', () => {
  const lines = readFileSync(`${measurementsOf('pd-verdicts')}/clusters.jsonl`, 'utf8')
    .trim()
    .split('\n');
  const recorded = lines.map((line): { id: string; files: InputFile[] } => JSON.parse(line));
  const rows = {
    c006: 'a policy shares its stores with other data',
    c159: 'racks and disks are unequal',
    c228: 'racks decide which zone takes the extra copy',
  };
  for (const [id, name] of Object.entries(rows))
    it(name, () => {
      const answer = size(recorded.find((one) => one.id === id)?.files ?? []);
      assert.ok(answer.ok);
      // A remedy is offered only after it was tried on the files.
      assert.ok(
        answer.result.remedies.some(({ kind }) => kind === 'nodes'),
        answer.result.noRemedy ?? '',
      );
    });
});
