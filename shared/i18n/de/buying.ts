import type { Translation } from '../language.ts';
import type { buying as english } from '../en/buying.ts';

export const buying: Translation<typeof english> = {
  refusals: {
    boughtPart: '{{name}} wird zugekauft, nicht gedruckt. Zum Verkaufen einem Produkt hinzufügen.',
    printedPart: '{{name}} wird gedruckt, nicht zugekauft.',
  },
};
