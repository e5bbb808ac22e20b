import { strict as assert } from 'node:assert';
import { exampleTopology } from '../../../../core/test/examples/topology';
import { Desk } from '../command';
import { runInProcess } from '../in-process';

async function outputOf(line: string, cwd = process.cwd()): Promise<string> {
  const { out, err } = await runInProcess({ args: line.split(' '), cwd, env: {} });
  return out + err;
}

describe('the cause that a command names', () => {
  for (const [line, says] of [
    ['size samples/six-stores --survive zone', /^[✕?] /],
    ['size samples/six-stores --survive noen', /mean none/],
    ['size samples/three-zones --survive az', /mean zone/],
    ['survive samples/three-zones --down zone=z2 --require host', /^✕ Losing one host can stop the cluster/],
    ['survive samples/six-stores', /^✕ .* 20 % of the data offline/],
    ['size samples/three-zones --explain disk.needed', /Disk: 2 TB \(plan/],
    ['size samples/three-zones --explain storage.capacity', /2 TB \(plan/],
    ['--help', /1 .* the help of each command/],
  ] as const)
    it(`is the true one: ${line}`, async () => assert.match(await outputOf(line), says));

  const comments = `# ${'x'.repeat(1021)}\n`.repeat(9 * 1024);
  for (const [content, end, says] of [
    ['a topology', exampleTopology({ version: 'v8.5.2' }), /MiB is more than/],
    ['other data', 'a: 1\n', /^(?!.*MiB)/],
  ] as const)
    it(`is the size only for a cluster: a huge file that ends with ${content}`, async () => {
      const desk = new Desk().write({ 'big.yaml': `name: x\n${comments}${end}` });
      assert.match(await outputOf('survive big.yaml', desk.folder).finally(() => desk.clear()), says);
    });
});
