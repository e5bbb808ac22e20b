/** Properties draw the same cases in every run; `SEED=…` draws others, as a search for what nobody thought of. */
import * as fc from 'fast-check';
import { drawsAfterExamples } from './runs';
import { survey } from './survey';

fc.configureGlobal({ includeErrorInReport: true, seed: Number(process.env.SEED ?? 1) });
fc.installGlobalPlugin(drawsAfterExamples);
if (process.env.SURVEY) fc.installGlobalPlugin(survey);
