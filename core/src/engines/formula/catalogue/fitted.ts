/** Rows for the constants that `npm run calibrate` fits to published benchmarks. */

import type { Template } from '../../../base/messages/message';
import type { Interval } from '../../../base/units/quantity';
import { constant, type Formula } from '../formula';
import { calibration } from '../generated/calibration';

export const fittedSource: Template = {
  en: `fitted to ${calibration.reports.length} benchmark reports in TiDB’s documentation`,
  'zh-cn': `由 TiDB 文档中的 ${calibration.reports.length} 份性能测试报告拟合`,
};

/** One coefficient. Its error is in a factor that it shares with the others. */
export function fitted(name: string, value: number, unit: string, en: string, zh: string): Formula {
  return {
    name,
    unit,
    expression: unit === 'factor' ? `${value}` : `${value} ${unit}`,
    title: { en, 'zh-cn': zh },
    explanation: {
      en: 'For prepared statements like those of sysbench.',
      'zh-cn': '以 sysbench 一类的预处理语句为准。',
    },
    source: fittedSource,
  };
}

/** A factor that holds 80 % of the errors. */
export function fittedError(name: string, error: Interval, title: Template, explanation: Template): Formula {
  return { name, unit: 'factor', expression: constant(error), title, explanation, source: fittedSource };
}
