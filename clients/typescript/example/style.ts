// The look of the shop. A ticket is black on white everywhere, so that cameras read its code.

/**
 * Small paper lists this many evenings. A pass with more also shows their number and the last one.
 */
export const EVENINGS_ON_SMALL_PAPER = 4;

export const STYLE = `
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif;
  --page: #f6f1e9; --card: #fff; --ink: #271d24; --faint: #6b5f66; --line: #ddd3c8; --accent: #8c1d40; }
@media screen and (prefers-color-scheme: dark) {
  :root { --page: #181216; --card: #261e24; --ink: #f3ece6; --faint: #b9aab2; --line: #453941; --accent: #f2b866; }
}
* { box-sizing: border-box; }
body { margin: 0; background: var(--page); color: var(--ink); overflow-wrap: anywhere; }
header { color: #fff; background: radial-gradient(40rem 20rem at 85% -20%, #e0913a99, transparent), linear-gradient(120deg, #2a0f24, #7a1a3b); }
header > div, main { max-width: 44rem; margin: auto; padding: 1.25rem 1rem 2rem; }
header a { color: #f2c98b; font-size: 0.85rem; font-weight: 600; letter-spacing: 0.18em; text-decoration: none; text-transform: uppercase; }
header p { max-width: 34rem; margin: 0.75rem 0 0; }
h1, h2, h3 { font-family: Georgia, serif; font-weight: normal; line-height: 1.2; }
h1 { margin: 1.75rem 0 0; font-size: clamp(2rem, 7vw, 3rem); }
h2 { margin: 2.5rem 0 0; font-size: 1.6rem; }
h3 { margin: 0; font-size: 1.3rem; color: var(--accent); }
h3 + p { margin: 0.25rem 0 0.5rem; }
h3, .show p, .ticket li { text-wrap: balance; }
a { color: var(--accent); }
small, h3 + p { color: var(--faint); }
.card, .ticket { margin: 1rem 0; padding: 1rem 1.25rem; border: 1px solid var(--line); border-radius: 0.75rem; background: var(--card); }
.card > p:first-child, .card > ul { margin-top: 0; }
.show { display: block; color: inherit; text-decoration: none; }
.show:hover { border-color: var(--accent); }
.show h3::before { content: "›"; float: right; }
.show p, .show b { color: var(--ink); }
table { width: 100%; border-collapse: collapse; }
tr + tr { border-top: 1px solid var(--line); }
th, td { padding: 0.5rem 0; text-align: left; }
td + td, th + th { width: 1%; padding-left: 1rem; text-align: right; white-space: nowrap; }
button, input { min-height: 2.75rem; padding: 0 0.75rem; border: 1px solid var(--faint); border-radius: 0.5rem; font: inherit; }
input[inputmode=numeric] { width: 4rem; }
input[type=email] { display: block; width: 100%; margin: 0.25rem 0 0.5rem; }
button { margin-top: 0.5rem; padding: 0 1.5rem; border-color: var(--accent); background: var(--accent); color: var(--card); font-weight: 600; cursor: pointer; }
button.quiet { background: none; color: var(--accent); }
.ticket { --faint: #555; --accent: #8c1d40; display: flex; gap: 1.25rem; border-left: 0.5rem solid #8c1d40; background: #fff; color: #000; break-inside: avoid; }
.ticket > div { flex: 1; }
.ticket h2 { margin: 0; }
.ticket ul { margin: 0; padding: 0; list-style: none; }
.ticket li, .ticket p { margin: 0.6rem 0 0; }
.ticket li span { display: block; }
.ticket .more { display: none; }
.ticket figure { display: grid; place-content: center; justify-items: center; margin: 0; padding-left: 1.25rem; border-left: 2px dashed #bbb; }
.ticket svg { width: 48mm; height: 48mm; shape-rendering: crispEdges; forced-color-adjust: none; }
.ticket figcaption { font: 0.9rem ui-monospace, monospace; }
@media screen and (max-width: 36rem) {
  .ticket { flex-direction: column; gap: 0.75rem; }
  .ticket figure { padding: 0.5rem 0 0; border-top: 2px dashed #bbb; border-left: 0; }
}
@media print {
  @page { margin: 12mm; }
  :root { color-scheme: light; font-size: 10.5pt; }
  body { background: #fff; }
  header, .screen { display: none; }
  main { max-width: none; padding: 0; }
  .ticket { margin: 0 0 6mm; border-color: #000; }
  .ticket ul:has(li:nth-child(4)) { font-size: 9pt; line-height: 1.3; }
  .ticket ul:has(li:nth-child(4)) span { display: none; }
  .ticket ul:has(li:nth-child(4)) li + li { margin: 0; }
}
/* Small paper has one ticket on each page. A receipt printer has no grey. */
@media print and (max-width: 150mm) {
  @page { margin: 5mm; }
  :root { font-size: 9pt; line-height: 1.3; }
  .ticket { --faint: #000; align-items: center; margin: 0; padding: 0; border: 0; }
  .ticket ~ .ticket { break-before: page; }
  .ticket figure { padding: 0; border: 0; }
  .ticket svg { width: 44mm; height: 44mm; }
  .ticket :is(small, figcaption) { font-size: 1rem; }
  .ticket :is(h2, li span) { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 3; overflow: hidden; }
  .ticket li:not(:only-child) span { -webkit-line-clamp: 1; }
  .ticket li, .ticket li b, .ticket .more { font-size: 8pt; font-weight: normal; }
  .ticket li:only-child b { font-size: 1.2rem; font-weight: bold; }
  .ticket li:nth-child(n + ${EVENINGS_ON_SMALL_PAPER + 1}) { display: none; }
  .ticket .more { display: block; }
}
/* A6 upright, or a receipt roll. */
@media print and (max-width: 110mm) {
  .ticket { flex-direction: column; gap: 0; text-align: center; }
}`;
