import { message, tr } from '../../../../base/messages/message';
import { pdCommand } from '../../../actions/pd-ctl';
import type { Case } from '../advice';

const messages = {
  apart: tr(
    'For planned work, stop {stores} one at a time. Together they hold the majority of some Regions.',
  ),
  wait: tr('Wait until each is Up again and has no pending peers.'),
};

/** What comes back by itself could have stayed in service. */
export const oneByOne: Case = ({ trouble, names }) => {
  const { together = [] } = trouble;
  if (together.length < 2) return [];
  const title = message(messages.apart, { stores: names(together) });
  return [{ title, commands: [pdCommand('store')], unless: message(messages.wait) }];
};
