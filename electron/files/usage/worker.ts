/** The thread that scans plates. */
import { serveRequests } from '../../platform/serve-requests.ts';
import { scanPlate } from './read.ts';

serveRequests(scanPlate);
