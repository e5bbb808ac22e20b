/** Decides whether a file that nobody named is a list of kubectl, or what a failed kubectl left of one. */

import { hasOurKeys } from '../../formats/sniff';
import { linesOf } from '../terminal/lines';
import { isKubectlOutput } from './detect';
import { isKubectlName } from './file-names';
import { hasKubectlRemains } from './gather';

/** The number of characters in which the traces of kubectl are looked for. */
const headLength = 4096;

/** The beginnings of kubectl's lists, without white space. A file may break off anywhere. */
const beginnings = ['{"apiVersion":"v1","items":', 'apiVersion:v1items:', 'NAME'];

/** Returns true if a file has the name of such a list, and is one or should have been one. */
export function isFoundList(path: string, text: string): boolean {
  return (
    isKubectlName(path.replace(/.*\//s, '')) && (isKubectlOutput(path, text) || isFailedList(path, text))
  );
}

/** Returns true if a file with the name of a list has none. Other content, such as the hosts of a script, gives false. */
export function isFailedList(path: string, text: string): boolean {
  const name = path.replace(/.*\//s, '');
  if (!isKubectlName(name) || isKubectlOutput(path, text) || hasOurKeys(path, text)) return false;
  const head = text.slice(0, headLength);
  const packed = head.replace(/\s/g, '');
  return (
    /^pods\.txt$/i.test(name) ||
    beginnings.some((start) => start.startsWith(packed) || packed.startsWith(start)) ||
    /[\0\ufffd]/.test(head) ||
    hasKubectlRemains(linesOf(head), /\.txt$/i.test(name))
  );
}
