/** Tests of jobs and named data sets on local disks, S3 and HDFS. */
package dev.jangada.integration.storage;
