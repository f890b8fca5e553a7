"""The word count of PySpark's RDD API, in local mode with all cores: python3 pyspark_wordcount.py INPUT OUTPUT"""

import os
import sys
from operator import add

os.environ["PYSPARK_PYTHON"] = sys.executable

from pyspark import SparkConf, SparkContext

settings = SparkConf().setMaster("local[*]").setAppName("wordcount").set("spark.ui.enabled", "false").set("spark.driver.memory", "6g")
with SparkContext(conf=settings) as spark:
    counts = spark.textFile(sys.argv[1]).flatMap(str.split).map(lambda word: (word, 1)).reduceByKey(add)
    counts.map(lambda pair: f"{pair[0]}\t{pair[1]}").saveAsTextFile(sys.argv[2])
