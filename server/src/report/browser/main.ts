/** The script of every page. It changes classes, attributes and text, never markup. */
import { connectChart } from './chart';
import { connectCopy } from './copy';
import { connectFailures } from './failures';
import { connectNames } from './names';
import { connectTabs } from './tabs';
import { connectTimelines } from './timeline';
import { connectWaves } from './waves';

connectTabs();
connectTimelines();
connectWaves();
connectFailures();
connectChart();
connectCopy();
connectNames();
