# A Linux machine to grade on, for instructors with macOS or Windows. From the top of the course:
#   docker build -t netsplit-grade -f packages/grader/containers/linux/Dockerfile .
FROM node:26-bookworm-slim

RUN apt-get update \
  && apt-get install -y --no-install-recommends bubblewrap util-linux libc-bin \
  && rm -rf /var/lib/apt/lists/*

WORKDIR /course
COPY . .
RUN npm ci --no-audit --no-fund

# Submissions and results are a folder of yours: -v "$PWD/class:/class"
WORKDIR /class
ENTRYPOINT ["node", "/course/packages/cli/bin/netsplit.mjs"]
CMD ["doctor", "--grading"]
