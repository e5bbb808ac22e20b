/** Lists the code, severity and title of every kind of finding that has a page in the documentation. */

import type { Described } from '../base/findings/described';
import { syntaxCodes } from '../base/findings/syntax-codes';
import { tr } from '../base/messages/message';
import { readerCodes } from '../input/formats/codes';
import { dumpDescribed } from '../input/formats/pd/codes';
import { catalogue } from './catalogue';
import { updateCodes } from './k8s/update-codes';
import { summaryCodes } from './summaries';

/** The codes of findings that involve several files. */
export const acrossFiles: readonly Described[] = [
  {
    code: 'tiup/cross-cluster-conflict',
    severity: 'warning',
    title: tr('An address or a directory that another cluster has'),
  },
  { code: 'plan/not-a-plan', severity: 'warning', title: tr('A plan file that cannot be read') },
  { code: 'regionwise/no-cluster', severity: 'error', title: tr('A topology that describes no cluster') },
  {
    code: 'regionwise/unused-file',
    severity: 'warning',
    title: tr('A file of the cluster that is not used'),
  },
  { code: 'regionwise/base-not-found', severity: 'warning', title: tr('A base topology that is not found') },
  { code: 'kustomize/build', severity: 'error', title: tr('An overlay that Kustomize cannot build') },
  { code: 'kustomize/no-target', severity: 'error', title: tr('A patch that matches no object') },
];

/** All codes that have a page: those of the rules, and those reported while files are read or compared. */
export const documentedRules: readonly Described[] = [
  ...catalogue,
  ...summaryCodes,
  ...updateCodes,
  ...acrossFiles,
  ...readerCodes,
  ...dumpDescribed,
  ...syntaxCodes,
];

/** Returns the severity and title of a code, or undefined if the code is unknown. */
export function findDocumentedRule(code: string): Described | undefined {
  return documentedRules.find((candidate) => candidate.code === code);
}
