import { strict as assert } from 'node:assert';
import { Desk, topologyText } from '../command';

const commands = [
  'survive FILE',
  'size FILE',
  'network FILE',
  'why FILE',
  'simulate FILE --fail zone=z1 --until 1min',
  'maintenance FILE --stop zone=z1',
  'overview FILE',
  'overview .',
  'compare other.yaml FILE',
  'change other.yaml FILE',
];

const cheapCommands = ['survive FILE', 'why FILE'];

/** The names of clusters, how CommonMark writes each as text, and the commands that are tried with it. */
const names = [
  ['zq`b`c', 'zq\\`b\\`c', cheapCommands],
  ['`zq`', '\\`zq\\`', cheapCommands],
  ['my `zq *b*` one', 'my \\`zq \\*b\\*\\` one', commands],
  ['`zq', '\\`zq', cheapCommands],
  ['zq`', 'zq\\`', cheapCommands],
  ['_zq_ [a] <b> ~c~ &lt;', '\\_zq\\_ \\[a\\] \\<b\\> \\~c\\~ \\&lt;', cheapCommands],
] as const;

describe('the name of a cluster in Markdown', () => {
  for (const [name, escaped, asked] of names)
    it(`stays text: ${name}`, () => {
      const file = `${name}.yaml`;
      const desk = new Desk().write({ [file]: topologyText(3, 2), 'other.yaml': topologyText(3, 1) });
      for (const command of asked) {
        const args = command.split(' ').map((word) => (word === 'FILE' ? file : word));
        const { out, err } = desk.run([...args, '--format', 'markdown']);
        const text = out.replace(/^(`{3,}).*?^\1$/gms, '');
        assert.match(text, /zq/, `${command}: ${err}`);
        // The links of `change` are written with entities, and have the name in their targets too.
        const rest = text.replaceAll(escaped, '').replace(/^(?:# Change plan|\[).*/gm, '');
        assert.deepEqual(rest.match(/.*zq.*/g), null, command);
      }
      desk.clear();
    });
});
