/** Properties draw the same cases in every run; `SEED=…` draws others, as a search for what nobody thought of. */
import * as fc from 'fast-check';
import { survey } from './survey';

fc.configureGlobal({ includeErrorInReport: true, seed: Number(process.env.SEED ?? 1) });
if (process.env.SURVEY) fc.installGlobalPlugin(survey);
