<!-- Reports a figure's state. It reserves two lines, so that the page doesn't move when the text changes. -->
<template>
  <p role="status"><slot /></p>
</template>

<style scoped>
p {
  min-height: 2lh;
  margin: 8px auto 0;
  font-size: 17px;
  text-align: center;
}
</style>
