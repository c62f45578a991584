/** Import this first. The page's Content Security Policy forbids `eval`, with which Zod would compile its schemas. */
import { z } from 'zod';

z.config({ jitless: true });
