/**
 * Defines the formulas for the cost of the needed resources in a month of 730 hours. Expressions also use the names
 * of formulas and inputs from the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula, type Input } from '../formula';

/** The factors that scale today's workload to the month whose cost is computed, the "billed month". */
export const costInputs: readonly Input[] = [
  {
    name: 'load_factor',
    unit: 'factor',
    title: tr('QPS of the billed month against today’s'),
  },
  {
    name: 'growth_factor',
    unit: 'factor',
    title: tr('New data of the billed month against today’s'),
  },
];

export const costFormulas: readonly Formula[] = [
  {
    name: 'object_cost',
    unit: 'USD/month',
    expression: 'object_bytes * s3_price',
    title: tr('Price of the data in S3'),
    explanation: tr(
      'The data of disaggregated TiFlash. S3 requests are not included, because no request counts are published.',
    ),
    source: derivedSource,
  },
  {
    name: 'mean_load',
    unit: 'share',
    expression: { low: '30 %', mid: '50 %', high: '100 %' },
    title: tr('Mean load, as a share of the peak'),
    explanation: tr('Traffic is paid for by the byte, all day.'),
    source: assumedSource,
  },
  {
    name: 'billed_traffic',
    unit: 'B/s',
    // The first term is the mean traffic of queries between zones. If the data grows faster than the mean write rate,
    // the second term adds the traffic that replicates the excess.
    expression:
      'crossing_traffic * load_factor * mean_load + crossing_share * replicas * \
max(new_data * growth_factor - write_rate * load_factor * mean_load, 0 B/s)',
    title: tr('Mean traffic between zones in the billed month'),
    explanation: tr('It grows with the QPS. New data is copied in full, however low the mean load is.'),
    source: derivedSource,
  },
  {
    name: 'traffic_cost',
    unit: 'USD/month',
    expression: 'billed_traffic * traffic_price',
    title: tr('Price of the traffic between zones'),
    explanation: tr(
      'Writes to replicas in other zones, and queries whose leader is in another zone than their TiDB.',
    ),
    source: derivedSource,
  },
  {
    name: 'total_cost',
    unit: 'USD/month',
    expression: 'machine_price + object_cost + traffic_cost + backup_cost',
    title: tr('Price of all that is needed'),
    explanation: tr('A month of 730 hours; each machine by the hours that it runs, shared ones once.'),
    source: derivedSource,
  },
];
