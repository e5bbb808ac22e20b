/** Builds the notes about the prices of the built-in AWS catalogue. */

import { tikvMibps } from '../../answers/size/prices/aws-prices';
import { awsInstances, awsOrigins, awsRegion } from '../../base/facts/aws';
import { formatIn, type Message, message, tr, trAs } from '../../base/messages/message';
import type { Design, PriceSource } from '../../model/results/design-result';
import type { Rank } from '../../model/results/statements/remark';
import { priceSourceText } from '../../present/summaries/design/bill';
import { isOnAws, type Wish } from './wish';

const messages = {
  instances: tr('Instance'),
  volumes: tr('Volume'),
  traffic: tr('Traffic'),
  s3: trAs('storage', 'S3'),
  terms: tr('{region}, on demand'),
  costsLeftOut: tr('The cost leaves out boot disks, load balancers, EKS, taxes and discounts.'),
  volume: tr('In a name, gp3-2t-4k is a volume of 2 TB with 4,000 IOPS. TiKV’s volumes have {mibps} MiB/s.'),
  local: tr('TiKV is on local disks, so an instance loses its data when it is stopped.'),
};

/** Returns the source, terms and date of each kind of price that the user did not give. */
export function priceSourcesOf(wish: Wish): PriceSource[] {
  if (!isOnAws(wish)) return [];
  const format = formatIn(wish.options.language);
  return (['instances', 'volumes', ...(wish.listPrices ?? [])] as const).map((kind) => ({
    what: format(messages[kind]),
    terms: format(messages.terms, { region: awsRegion }),
    ...awsOrigins[kind],
  }));
}

/**
 * Returns the price sources as comments for the written plan, so that someone who reads the plan later can tell how
 * old its prices are.
 */
export function priceComments(wish: Wish): string[] {
  const format = formatIn(wish.options.language);
  return priceSourcesOf(wish).map((source) => `# ${format(priceSourceText, { ...source })}`);
}

/** Returns what a buyer should know about the AWS machines of a design. */
export function catalogueNotes(
  wish: Wish,
  { nodes }: Pick<Design, 'nodes'>,
): { readonly id: string; readonly rank: Rank; readonly text: Message }[] {
  if (!isOnAws(wish)) return [];
  // The name of a machine with a gp3 volume has a suffix, so a bare instance name means a local disk.
  const hasLocalDisks = nodes.some(
    ({ component, machine }) => component === 'tikv' && machine in awsInstances,
  );
  return [
    hasLocalDisks
      ? { id: 'local-disks', rank: 'vital', text: message(messages.local) }
      : { id: 'volume-names', rank: 'detail', text: message(messages.volume, { mibps: tikvMibps }) },
    { id: 'costs-left-out', rank: 'detail', text: message(messages.costsLeftOut) },
  ];
}
