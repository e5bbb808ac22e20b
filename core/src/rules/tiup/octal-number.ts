import { tr } from '../../base/messages/message';
import { decodeInt } from '../../input/formats/tiup/decode';
import { exampleTopology, serverAt } from '../example';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { eachInstance, instancesOf, writtenIn } from './instances';

const topology = (port: string) =>
  exampleTopology({ pd: [serverAt('10.0.1.1', `client_port: ${port}`), '10.0.2.1', '10.0.3.1'], tikv: [] });

export const octalNumber: Rule = {
  code: 'tiup/octal-number',
  severity: 'warning',
  title: tr('A number that is read as octal'),
  why: tr(
    'TiUP’s decoder reads a number with a leading zero as octal, as in YAML 1.1: `03000` is 1536. The instance then listens on an unexpected port.',
  ),
  sources: ['https://yaml.org/type/int.html', 'pingcap/tiup: pkg/cluster/spec/parse_topology.go'],
  onFragments: true,
  example: { bad: topology('03000'), good: topology('3000') },
  check: function* (cluster, context) {
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(function* ({ section, node }) {
  for (const { name, type } of section.fields) {
    if (type !== 'port' && type !== 'ng-port' && type !== 'int') continue;
    const at = writtenIn(node, name);
    if (at === undefined || at.style !== 'plain' || !/^0[0-7]+$/.test(at.text)) continue;
    const read = decodeInt(at);
    const meant = at.text.replace(/^0+(?=.)/, '');
    if (read === undefined || String(read) === meant) continue;
    yield {
      at,
      template: tr('TiUP reads {name} {written} as octal: {read}. Leave the zero out.'),
      args: { name, written: at.text, read: String(read) },
      fixes: [choiceFix(tr('Write {meant}'), { meant }, [{ at, newText: meant }])],
    };
  }
});
