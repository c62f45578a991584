/** One small catalogue, as each store exports it. */
export const SHOPIFY_PRODUCTS = `Handle,Title,Body (HTML),Vendor,Published,Option1 Name,Option1 Value,Option2 Name,Option2 Value,Variant SKU,Variant Price,Variant Requires Shipping,Image Src,Gift Card,Status
bookmark,Bookmark,"<p>Thin, and light.</p>",Shop,true,Color,White,,,BOOK-WHI,4.00,true,https://example.com/1.jpg,false,active
bookmark,,,,,,Red,,,BOOK-RED,4.00,true,,,
bookmark,,,,,,,,,,,,https://example.com/2.jpg,,
spiral-vase,Spiral Vase,,Shop,true,Size,Small,Color,White,VASE-S-W,8.00,true,,false,active
spiral-vase,,,,,,Small,,Red,VASE-S-R,8.00,true,,,
spiral-vase,,,,,,Large,,White,VASE-L-W,15.50,true,,,
spiral-vase,,,,,,Large,,Red,VASE-L-R,15.50,true,,,
name-tag,Personalised Name Tag,,Shop,true,Title,Default Title,,,TAG,6.00,true,,false,active
wall-hook,Wall Hook - Strong,,Shop,true,Title,Default Title,,,,3.00,true,,false,active
`;

export const WOO_PRODUCTS = String.raw`ID,Type,SKU,Name,Published,Regular price,Parent,Attribute 1 name,Attribute 1 value(s),Attribute 2 name,Attribute 2 value(s)
11,variable,BOOK,Bookmark,1,,,Color,"White, Red",Length,"15\,5 cm"
12,variable,,Spiral Vase,1,,,Size,"Small, Large",Color,"White, Red"
13,simple,TAG,Personalised Name Tag,1,6,,,,,
14,simple,,Wall Hook - Strong,1,3,,Material,PETG,,
21,variation,BOOK-WHI,Bookmark - White,1,4,BOOK,Color,White,,
22,variation,BOOK-RED,Bookmark - Red,1,4,BOOK,Color,Red,,
23,variation,VASE-S,Spiral Vase - Small,1,8,id:12,Size,Small,Color,
24,variation,VASE-L,Spiral Vase - Large,1,15.5,id:12,Size,Large,Color,
`;

export const ETSY_LISTINGS = `TITLE,DESCRIPTION,PRICE,CURRENCY_CODE,QUANTITY,TAGS,VARIATION 1 TYPE,VARIATION 1 NAME,VARIATION 1 VALUES,VARIATION 2 TYPE,VARIATION 2 NAME,VARIATION 2 VALUES,SKU
"3D Printed Bookmark, Reader&#39;s Gift","Thin.

And light.",4.00,EUR,9,"book,gift",Color,Primary color,"White,Red",,,,"BOOK-WHI,BOOK-RED"
Modern Spiral Vase | Home Decor,,8.00,EUR,9,vase,Custom Property,Size,"Small (10 cm),Large (20 cm)",Color,Primary color,"White,Red",
Personalised Name Tag,,6.00,EUR,9,tag,,,,,,,TAG
Wall Hook - Strong,,3.00,EUR,9,hook,,,,,,,
`;
