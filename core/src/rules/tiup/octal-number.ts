import { tr } from '../../base/messages/message';
import { decodeInt } from '../../input/formats/tiup/decode';
import { choiceFix } from '../messages';
import type { Rule } from '../rule';
import { onEachInstance, writtenScalarAt } from './instances';

export const octalNumber: Rule = {
  code: 'tiup/octal-number',
  severity: 'warning',
  title: tr('A number that is read as octal'),
  onFragments: true,
  check: onEachInstance(function* ({ section, node }) {
    for (const { name, type } of section.fields) {
      if (type !== 'port' && type !== 'ng-port' && type !== 'int') continue;
      const at = writtenScalarAt(node, name);
      if (at === undefined || at.style !== 'plain' || !/^0[0-7]+$/.test(at.text)) continue;
      const octalValue = decodeInt(at);
      const decimalText = at.text.replace(/^0+(?=.)/, '');
      if (octalValue === undefined || String(octalValue) === decimalText) continue;
      yield {
        at,
        template: tr('TiUP reads {name} {written} as octal: {read}. Leave the zero out.'),
        args: { name, written: at.text, read: String(octalValue) },
        fixes: choiceFix(tr('Write {meant}'), { meant: decimalText }, [{ at, newText: decimalText }]),
      };
    }
  }),
};
