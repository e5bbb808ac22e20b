/** Rules that would take what an import does not know for a mistake of the cluster. */

import type { Language, Template } from '../../base/messages/message';
import { commentLine } from './comment';
import type { Found } from './merge';

const about: Template = {
  en: 'These rules are about settings that the import could not see. Remove the line when you have added them.',
  'zh-cn': '以下规则涉及导入时无法获知的配置。补全这些配置后请删除此行。',
};

/** The comment that switches them off; no line where all is known. */
export function silencingLines(
  { config, dumps, namespace, version, nodes }: Found,
  language: Language,
): string[] {
  const knowsLabels =
    dumps.some(({ kind }) => kind === 'stores') ||
    nodes.some(({ labels = {}, machine }) => machine === undefined && Object.keys(labels).length > 0);
  const codes = [
    ...(config === undefined ? ['labels/missing-location-labels', 'labels/shared-machine'] : []),
    ...(knowsLabels
      ? []
      : ['labels/unlabelled-stores', ...(config === undefined ? [] : ['labels/shared-machine'])]),
    ...(namespace === undefined
      ? []
      : ['operator/storage-request', 'k8s/no-spread', 'k8s/no-memory-limit', 'k8s/zone-not-spread']),
    ...(namespace !== undefined && version === undefined ? ['operator/webhook'] : []),
  ];
  return codes.length === 0
    ? []
    : [commentLine(about[language]), `# regionwise-disable-file ${[...new Set(codes)].join(' ')}`];
}
