import { translate } from '#core/base';
import { commands } from '../../protocol/requests';
import type { OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';

const manual = 'https://github.com/regionwise/regionwise/blob/main/docs/reference/';

const topics = {
  capacity: { title: messages.openCapacity, page: 'size.md' },
  failures: { title: messages.openFailures, page: 'survive.md' },
} as const;

/** The last line of a hover: the tab of the report, where the editor follows links to commands, and the manual. */
export function linksTo(session: Session, { uri }: OpenDocument, tab: keyof typeof topics): string {
  const language = languageOf(session, uri);
  const { title, page } = topics[tab];
  // A bracket in the file's name would end the link.
  const args = encodeURIComponent(JSON.stringify([uri, tab]))
    .replaceAll('(', '%28')
    .replaceAll(')', '%29');
  return [
    ...(session.client.runsCommands
      ? [`[${translate(title, language)}](command:${commands.showReport}?${args})`]
      : []),
    `[${translate(messages.calculated, language)}](${manual}${page})`,
  ].join(' · ');
}
