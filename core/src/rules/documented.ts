import type { Described } from '../base/findings/described';
import { syntaxCodes } from '../base/findings/syntax-codes';
import { tr } from '../base/messages/message';
import { readerCodes } from '../input/formats/codes';
import { dumpDescribed } from '../input/formats/pd/codes';
import { catalogue } from './catalogue';
import { updateCodes } from './k8s/update-codes';

/** The codes that are reported about several files together. */
export const acrossFiles: readonly Described[] = [
  {
    code: 'tiup/cross-cluster-conflict',
    severity: 'warning',
    title: tr('An address or a directory that another cluster has'),
  },
  { code: 'plan/not-a-plan', severity: 'warning', title: tr('A plan that cannot be read') },
  { code: 'regionwise/base-not-found', severity: 'warning', title: tr('A base that is not there') },
];

/** Every code that has a page: the rules, and what is reported while a file is read. */
export const documented: readonly Described[] = [
  ...catalogue,
  ...updateCodes,
  ...acrossFiles,
  ...readerCodes,
  ...dumpDescribed,
  ...syntaxCodes,
];

export function describedBy(code: string): Described | undefined {
  return documented.find((candidate) => candidate.code === code);
}
