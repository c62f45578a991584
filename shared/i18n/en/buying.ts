/** Bought parts, and the list of things to buy. */
export const buying = {
  refusals: {
    boughtPart: '{{name}} is bought, not printed. To sell it, add it to a product.',
    printedPart: '{{name}} is printed, not bought.',
  },
} as const;
