/** Makes property tests repeatable. Only `npm run test:full` explores fresh seeds. */
import * as fc from 'fast-check';
import { isFullDepth } from '#shared/testing/depth.ts';

if (!isFullDepth) fc.configureGlobal({ seed: 1 });
