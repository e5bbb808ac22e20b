/** Words the question behind `workload.costPerQuery`, which the forms for a new and for an existing cluster both ask. */

import { tr, trAs } from '../../base/messages/message';

export const preparedQuestion = {
  id: 'workload.costPerQuery',
  title: tr('Does the application reuse prepared statements?'),
  typical: { label: trAs('answer', 'Yes'), example: tr('JDBC with useServerPrepStmts and cachePrepStmts') },
  heavy: { label: trAs('answer', 'No'), example: tr('Django, Rails, WordPress, or JDBC by default') },
  simple: { label: tr('It is a benchmark'), example: tr('such as sysbench') },
} as const;
