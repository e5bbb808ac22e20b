import { shellWord } from '#core/answers';
import { type Language, message, render, sanitizeLine, tr, translate } from '#core/base';
import type { CollectResult } from '#core/model';

const messages = {
  header: tr('Save the state of {cluster} for `regionwise … --state {folder}`. These commands only read.'),
  unnamedCluster: tr('a TiDB cluster'),
  setVariables: tr('No file gives these: set them first, such as {name}=….'),
};

/** Returns a POSIX shell script that takes the dumps, with a comment on the purpose of each. */
export function collectText({ cluster, folder, dumps }: CollectResult, language: Language): string {
  const clusterName = cluster ?? translate(messages.unnamedCluster, language);
  const comment = (text: string) => `# ${sanitizeLine(text)}`;
  // The commands have a `${NAME}` for each value that no file gives. The script first checks that all these variables
  // are set.
  const variableNames = new Set(dumps.flatMap(({ command }) => command.match(/(?<=\$\{)\w+(?=\})/g) ?? []));
  const [exampleName = ''] = variableNames;
  return [
    comment(render(message(messages.header, { cluster: clusterName, folder }), language)),
    'set -eu',
    ...(variableNames.size === 0
      ? []
      : [
          comment(render(message(messages.setVariables, { name: exampleName }), language)),
          ...[...variableNames].map((name) => `: "\${${name}:?}"`),
        ]),
    `mkdir -p ${shellWord(folder)}`,
    ...dumps.flatMap((dump) => [
      '',
      comment(dump.about),
      sanitizeLine(dump.command),
      sanitizeLine(dump.check),
    ]),
    '',
  ].join('\n');
}
