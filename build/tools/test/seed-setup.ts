/** Makes property tests repeatable. */
import * as fc from 'fast-check';
import { SEED } from '#shared/testing/depth.ts';

fc.configureGlobal({ seed: SEED });
