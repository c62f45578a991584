/** Compares the names of build plates. */
import { sameText } from '../text.ts';

/** Whether a file sliced for the plate `wants` suits the plate that a printer `has`. */
export const isSamePlate = (wants: string, has: string): boolean => sameText(wants, has);
